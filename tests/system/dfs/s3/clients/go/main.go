// AWS's SDK for Go with its defaults; see test_s3_clients.py.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/feature/s3/transfermanager"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/aws/smithy-go"
)

func must[T any](value T, err error) T {
	var refusal smithy.APIError
	if errors.As(err, &refusal) && refusal.ErrorCode() == "AccessDenied" {
		fmt.Println("refused")
		os.Exit(0)
	}
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	background, bucket := context.Background(), &os.Args[1]
	client := s3.NewFromConfig(must(config.LoadDefaultConfig(background)))
	inParts := transfermanager.New(client)
	for _, file := range os.Args[2:] {
		content := must(os.ReadFile(file))
		must(client.PutObject(background, &s3.PutObjectInput{Bucket: bucket, Key: aws.String("whole"), Body: bytes.NewReader(content)}))
		must(inParts.UploadObject(background, &transfermanager.UploadObjectInput{Bucket: bucket, Key: aws.String("parts"), Body: bytes.NewReader(content)}))
		must(client.CopyObject(background, &s3.CopyObjectInput{Bucket: bucket, Key: aws.String("go/" + filepath.Base(file)), CopySource: aws.String(*bucket + "/parts")}))
		for _, key := range []string{"whole", "parts"} {
			whole := must(client.GetObject(background, &s3.GetObjectInput{Bucket: bucket, Key: &key})).Body
			joined := must(inParts.GetObject(background, &transfermanager.GetObjectInput{Bucket: bucket, Key: &key})).Body
			if !bytes.Equal(must(io.ReadAll(whole)), content) || !bytes.Equal(must(io.ReadAll(joined)), content) {
				panic(file + " has come back changed")
			}
		}
	}
	var objects []types.ObjectIdentifier
	for _, object := range must(client.ListObjectsV2(background, &s3.ListObjectsV2Input{Bucket: bucket, Delimiter: aws.String("/")})).Contents {
		objects = append(objects, types.ObjectIdentifier{Key: object.Key})
	}
	must(client.DeleteObjects(background, &s3.DeleteObjectsInput{Bucket: bucket, Delete: &types.Delete{Objects: objects}}))
	fmt.Println("done")
}
